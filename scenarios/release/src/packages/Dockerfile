# In the folder with the archive:  docker build -t orrery .
# In a folder for the runs:        docker run --rm --user "$(id -u)" -v "$PWD:/data" orrery run raft-leader-isolated
FROM eclipse-temurin:25-jre
ADD orrery-{{release.version}}.tar.gz /opt/
RUN mkdir /data && chown 65534:65534 /data
ENV PATH=/opt/orrery-{{release.version}}/bin:$PATH
USER 65534:65534
WORKDIR /data
ENTRYPOINT ["orrery"]
